-- Holds a request until the app has a ready pod, for at most the given seconds.
core.register_action("hold", { "http-req" }, function(txn, seconds)
  local deadline = core.now().sec + tonumber(seconds)
  while txn.f:nbsrv("app") == 0 and core.now().sec <= deadline do
    core.msleep(20)
  end
end, 1)
