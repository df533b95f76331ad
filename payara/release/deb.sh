#!/usr/bin/env bash
# deb.sh: makes target/selaras_VERSION_all.deb from the release that mvn package has made. Needs dpkg-deb.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
release=$(echo target/release/selaras-*) root=target/deb
[ -d "$release" ] || { echo 'build the release first: mvn -DskipTests package' >&2; exit 1; }
version=${release#*/selaras-} version=${version//-/\~}      # so that a snapshot sorts before its release

copyright() {
  cat "$release/licenses/README.txt"
  cat <<EOF

These texts are in /usr/share/selaras/licenses. Debian has the GPL 2 in /usr/share/common-licenses/GPL-2, and the Apache
License 2.0 in /usr/share/common-licenses/Apache-2.0.
EOF
}

changelog() {
  cat <<EOF
selaras ($version) unstable; urgency=medium

  * The changes of each release are in CHANGELOG.md.

 -- $(sed -n 's/^Maintainer: //p' payara/release/debian/control)  $(date -R)
EOF
}

umask 022
rm -rf $root
mkdir -p $root/DEBIAN $root/etc/selaras $root/lib/systemd/system $root/usr/bin $root/usr/share/doc/selaras
cp -Rp "$release" $root/usr/share/selaras
# each directory where Debian has it
cp $root/usr/share/selaras/conf/selaras.conf $root/etc/selaras/
sed -e '/^#/d' -e 's|/opt/selaras/docs|/usr/share/doc/selaras/docs|; s|/opt/selaras/bin|/usr/bin|' \
  -e 's|^Environment=|Environment=SELARAS_CONF=/etc/selaras/selaras.conf |' \
  $root/usr/share/selaras/systemd/selaras.service >$root/lib/systemd/system/selaras.service
mv $root/usr/share/selaras/docs $root/usr/share/selaras/*.md $root/usr/share/doc/selaras/
copyright >$root/usr/share/doc/selaras/copyright
changelog | gzip -9n >$root/usr/share/doc/selaras/changelog.gz
mkdir -p $root/usr/share/bash-completion/completions
"$release/bin/selaras" completion | sed 1d >$root/usr/share/bash-completion/completions/selaras
rm -r $root/usr/share/selaras/server/redis          # the package is for all architectures
rm -rf $root/usr/share/selaras/{conf,systemd,docker,.dockerignore}
ln -s /etc/selaras $root/usr/share/selaras/conf     # where the command looks for the settings outside the service
ln -s ../share/selaras/bin/selaras $root/usr/bin/selaras
cp payara/release/debian/* $root/DEBIAN/
sed -i "s/^Version:.*/Version: $version\nInstalled-Size: $(du -sk $root | cut -f1)/" $root/DEBIAN/control
(cd $root && find lib usr -type f -exec md5sum {} + >DEBIAN/md5sums)    # for dpkg --verify
chmod 755 $root/DEBIAN/p*
chmod 640 $root/etc/selaras/selaras.conf
# fast compression, since nearly all of it is compressed already
dpkg-deb --root-owner-group -Zgzip -z1 --build $root "target/selaras_${version}_all.deb"
