#!/usr/bin/env python3
"""Runs the program in $ANYWHERE_TEST_BROWSER so that it does not learn of changes to the machine's interfaces.

Chromium fails its pending requests with ERR_NETWORK_CHANGED when any interface gains or loses an address, as those of a
local cluster or of Docker do, and has no option against that. Without a netlink socket it assumes a stable network.
"""

import ctypes
import ctypes.util
import errno
import os
import socket
import sys

ALLOW, FAIL_WITH, EQUALS = 0x7FFF0000, 0x00050000, 4  # of seccomp.h


class Comparison(ctypes.Structure):
    """libseccomp's `scmp_arg_cmp`."""

    _fields_ = (("argument", ctypes.c_uint), ("operator", ctypes.c_int), ("value", ctypes.c_uint64 * 2))


def refuse_netlink(seccomp: ctypes.CDLL) -> None:
    """Make this process and its children unable to open the socket that reports addresses and routes."""
    seccomp.seccomp_init.restype = ctypes.c_void_p
    rules, call = ctypes.c_void_p(seccomp.seccomp_init(ALLOW)), seccomp.seccomp_syscall_resolve_name(b"socket")
    arguments = (Comparison * 2)((0, EQUALS, (socket.AF_NETLINK,)), (2, EQUALS, (socket.NETLINK_ROUTE,)))
    failed = seccomp.seccomp_rule_add_array(rules, FAIL_WITH | errno.EAFNOSUPPORT, call, len(arguments), arguments)
    if failed or seccomp.seccomp_load(rules):
        sys.exit("The seccomp filter could not be loaded.")


if __name__ == "__main__":
    if library := ctypes.util.find_library("seccomp"):
        refuse_netlink(ctypes.CDLL(library))
    program = os.environ["ANYWHERE_TEST_BROWSER"]
    os.execv(program, [program, *sys.argv[1:]])
