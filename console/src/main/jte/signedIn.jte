@param dev.rekindle.console.page.Frame frame
@param String page
<!DOCTYPE html>
<html lang="en">
<head>
  <meta charset="utf-8">
  <meta http-equiv="refresh" content="0; url=${page}">
  <meta name="color-scheme" content="light dark">
  <link rel="icon" href="/assets/icon.svg">
  <title>Signed in · ${frame.site().name()} · Rekindle</title>
</head>
<body><a href="${page}">Continue</a></body>
</html>
