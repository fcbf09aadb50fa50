#!/bin/sh
# crash.sh check|kill SECONDS. Runs in a container, and after SECONDS ends all its processes with SIGKILL.
#
# Process 1 ignores a SIGKILL from its own container, but not the kernel's. It gets that as soon as it uses the CPU
# with a limit of no CPU time. A shell or an init needs none: the server is its child. Without prlimit, as on Alpine,
# it gets SIGABRT, on which Go's runtime exits at once. A process 1 without a handler ignores that.
first=$(readlink /proc/1/exe 2>/dev/null || cat /proc/1/comm)
case ${first##*/} in
sh | ash | dash | bash | busybox | coreutils | sleep | pause | tini* | *-init | catatonit) target=children ;;
*) target=first ;;
esac

case $1 in
check) echo $target ;;
kill)
  (
    sleep "$2"
    [ $target = children ] || prlimit --pid 1 --cpu=0:0 || kill -ABRT 1
    kill -9 -1
    [ $target = first ] || { sleep 2 && kill 1; }  # a shell that outlives its children would start them again
  ) </dev/null >/dev/null 2>&1 &
  ;;
esac
