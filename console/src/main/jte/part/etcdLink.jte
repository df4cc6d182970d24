@param dev.rekindle.console.page.EtcdId etcd
<a href="${etcd.path()}">${etcd.toString()}</a> in namespace ${etcd.namespace()}
