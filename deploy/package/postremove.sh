#!/bin/sh
# Even a purge keeps medical records, and the keys, configuration and account that open them.
set -e
if [ -d /run/systemd/system ]; then
  systemctl daemon-reload
fi
case "$1" in
remove | purge | 0)
  if [ -d /var/lib/xiangyi ]; then
    echo "Records and keys stay in /var/lib/xiangyi, and configuration in /etc/xiangyi."
  fi
  ;;
esac
