@param dev.rekindle.console.page.Frame frame
<input type="hidden" name="token" value="${frame.formToken()}">
