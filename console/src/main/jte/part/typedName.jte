@param String name
<label><span>To confirm, type <strong>${name}</strong></span><input name="confirm" required autocomplete="off" autocapitalize="none" spellcheck="false"></label>
