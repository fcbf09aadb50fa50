#!/bin/sh
# volume.sh hold|inspect|fill|state|share FOLDER. A pod beside the server runs hold; the portal runs the other verbs in it.
folder=$2 here=$HOME

free() { df -Pk "$folder" | { read -r _ && read -r _ _ _ free _ && echo "$free"; }; }

case $1 in
hold)
  trap exit TERM
  until [ -s "$here/fill" ]; do sleep 0.2; done
  read -r left <"$here/fill"
  # The file has no name, so its space is free again once this pod ends, however it ends.
  command exec 3>>"$folder/.anywhere-filler" && rm "$folder/.anywhere-filler" || exit
  most=$(($(free) - 16384))
  [ $most -le 0 ] || ! fallocate -l "${most}KiB" /proc/self/fd/3 || left=$((left - most))
  # It also takes what the server frees.
  while :; do
    head -c $((left * 1024)) /dev/zero >&3 2>/dev/null && exit
    [ "$(free)" -gt 1024 ] || touch "$here/full"
    sleep 0.2
  done
  ;;
inspect) df -Pk "$folder" && cat /proc/self/mountinfo ;;
fill) echo "$3" >"$here/fill" ;;
state) [ ! -e "$here/full" ] || echo full ;;
share) # as the kubelet does for fsGroup; the files of other users, such as lost+found, stay as they are
  find "$folder" -xdev -user "$(id -u)" -type d -exec chmod ug+rwx,g+s {} + 2>/dev/null  # BusyBox skips this in parentheses
  find "$folder" -xdev -user "$(id -u)" -type f -exec chmod ug+rw {} + 2>/dev/null
  find "$folder" -xdev -mindepth 1 -user "$(id -u)" ! -type l -perm -020 2>/dev/null | wc -l
  ;;
esac
