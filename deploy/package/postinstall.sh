#!/bin/sh
# Creates the accounts. It starts and restarts nothing: nodes are upgraded one at a time (docs/operations.md).
set -e
for group in dialout video lp audio; do
  groupadd --system --force "$group"
done
# The browser has its own account, so that it cannot read the station's keys.
for user in xiangyi xiangyi-kiosk; do
  getent passwd "$user" >/dev/null ||
    useradd --system --user-group --home-dir "/var/lib/$user" --shell /usr/sbin/nologin "$user"
done
usermod --append --groups dialout,video,lp xiangyi
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
fi
