@param String action
<p id="not-allowed" class="notice warn">You may not ${action}. Ask an administrator for the role.</p>
