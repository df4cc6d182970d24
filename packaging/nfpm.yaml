# hack/release.d/packages sets the variables and appends the files.
name: rekindle
arch: ${ARCH}
version: ${VERSION}
section: admin
maintainer: The Rekindle authors
vendor: Rekindle
license: Apache-2.0
description: |-
  Backs up, verifies and restores etcd
  Contains the command line, the kubectl plugin and their Java runtime.
scripts:
  postinstall: scripts/postinstall
  preremove: scripts/preremove
rpm:
  buildhost: localhost
overrides:
  deb:
    depends: ['libc6 (>= ${GLIBC})', libstdc++6, zlib1g, passwd]
  rpm:
    depends: ['glibc >= ${GLIBC}', 'libstdc++.so.6()(64bit)', 'libz.so.1()(64bit)', /usr/sbin/useradd]
contents:
  - {src: folder, dst: /usr/lib/rekindle, type: tree}
  - {src: 'folder/share/systemd/*.service', dst: /usr/lib/systemd/system/}
  - {dst: /usr/share/doc/rekindle, type: dir}
  - {src: folder/share/doc/rekindle/LICENSE, dst: /usr/share/doc/rekindle/copyright, packager: deb}
  # Debian's zsh does not search /usr/share/zsh/site-functions.
  - {src: folder/share/zsh/site-functions/_rekindle, dst: /usr/share/zsh/vendor-completions/_rekindle, packager: deb}
