#!/bin/sh
# Stops the services on removal (deb: "remove", rpm: 0), but not on upgrade. Data and keys stay.
set -e
[ "$1" = remove ] || [ "$1" = 0 ] || exit 0
if [ -d /run/systemd/system ]; then
  systemctl stop xiangyi-kiosk xiangyi-station xiangyi-cloud xiangyi-dictation
fi
if command -v systemctl >/dev/null; then
  systemctl --no-reload disable xiangyi-kiosk xiangyi-station xiangyi-cloud xiangyi-dictation
fi
