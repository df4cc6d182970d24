@param String id
@param String command
@param String place
<pre id="${id}">${command}</pre>
<div class="row with-script"><button type="button" data-copy="${id}">Copy<span class="for-readers"> the command for ${place}</span></button><span role="status"></span></div>
