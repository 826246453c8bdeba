#!/bin/sh
# Creates the accounts. It starts and restarts nothing: nodes are upgraded one at a time (docs/runbook/upgrade.md).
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
  # This fails in a container, whose host sets the limit. `xyctl doctor` reports one that is too low.
  /lib/systemd/systemd-sysctl --prefix=vm.max_map_count || true
fi
if [ -e /etc/xiangyi/cloud.json ] || [ -e /etc/xiangyi/station.json ]; then
  echo "Nothing was restarted. To run this version, one node at a time: sudo xyctl stop && sudo xyctl start"
else
  echo "Next: sudo xyctl init, or sudo xyctl join. See /usr/share/doc/xiangyi/manual/runbook/installation.md"
fi
