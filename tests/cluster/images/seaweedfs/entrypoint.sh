#!/bin/sh
# Gives each role the defaults of the official image. Unlike that image, it stays root when started as root.
export GODEBUG="${GODEBUG:+$GODEBUG,}fips140=on"
role=$1
shift
case $role in
  master) set -- -mdir=/data -volumeSizeLimitMB=1024 "$@" ;;
  volume) set -- -dir=/data -max=0 "$@" ;;
  server) set -- -dir=/data -volume.max=0 -master.volumeSizeLimitMB=1024 "$@" ;;
esac
exec weed -logtostderr=true "$role" "$@"
