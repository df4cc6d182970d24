@param dev.rekindle.console.http.Request form
<p class="muted">Without these, the Secrets of the etcd's backups are used.</p>
@template.part.field(form = form, name = "authSecret", label = "Login Secret", hint = "The name of a Secret with username and password.")
@template.part.field(form = form, name = "tlsSecret", label = "TLS Secret", hint = "The name of a Secret with ca.crt, tls.crt and tls.key.")
