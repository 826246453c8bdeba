#!/bin/sh
# Stops the services on removal (deb: "remove", rpm: 0), but not on upgrade. Data and keys stay.
set -e
if [ -d /run/systemd/system ] && { [ "$1" = remove ] || [ "$1" = 0 ]; }; then
  systemctl disable --now xiangyi-kiosk xiangyi-station xiangyi-cloud
fi
