name: xiangyi
arch: ${ARCH}
version: ${VERSION}
version_schema: none
section: misc
maintainer: The Xiangyi authors
description: Offline-first services for village health stations, and their county cluster
license: Apache-2.0
suggests: [chromium, cage, xwayland, curl, fonts-noto-cjk, espeak-ng, poppler-utils, ffmpeg]
overrides:
  deb: {depends: [passwd]}
  rpm: {depends: [/usr/sbin/useradd]}
scripts:
  postinstall: deploy/package/postinstall.sh
  preremove: deploy/package/preremove.sh
  postremove: deploy/package/postremove.sh
contents:
  - {src: bin/station, dst: /usr/bin/xiangyi-station}
  - {src: bin/cloud, dst: /usr/bin/xiangyi-cloud}
  - {src: bin/xyctl, dst: /usr/bin/xyctl}
  - {src: deploy/dictation/setup.sh, dst: /usr/bin/xiangyi-dictation-setup}
  - {src: deploy/systemd/*.service, dst: /usr/lib/systemd/system/}
  - {src: deploy/systemd/xiangyi.slice, dst: /usr/lib/systemd/system/xiangyi.slice}
  - {src: deploy/package/sleep.conf, dst: /usr/lib/systemd/sleep.conf.d/50-xiangyi.conf}
  - {src: deploy/package/sysctl.conf, dst: /usr/lib/sysctl.d/50-xiangyi.conf}
  - {src: deploy/package/chromium-policy.json, dst: /etc/chromium/policies/managed/xiangyi.json, type: config|noreplace}
  - {src: deploy/monitoring, dst: /usr/share/xiangyi/monitoring, type: tree}
  - {src: docs, dst: /usr/share/doc/xiangyi/manual, type: tree}
  - {src: CHANGELOG.md, dst: /usr/share/doc/xiangyi/CHANGELOG.md}
  - {src: LICENSE, dst: /usr/share/doc/xiangyi/copyright}
  - {src: THIRD-PARTY, dst: /usr/share/doc/xiangyi/THIRD-PARTY}
  - {dst: /etc/xiangyi, type: dir}
