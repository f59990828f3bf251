# A filter that watches a session until its server is connected, which starts the analysis of the response. haproxy.cfg has the reason.
local CloseClients = { id = 'close-clients', flags = 0 }
CloseClients.__index = CloseClients

function CloseClients.new()
  return setmetatable({}, CloseClients)
end

function CloseClients:start_analyze(transaction, channel)
  if channel:is_resp() then
    filter.unregister_data_filter(self, transaction.req)
  else
    filter.register_data_filter(self, channel)
  end
end

function CloseClients.tcp_payload() end

core.register_filter(CloseClients.id, CloseClients, function(class)
  return class
end)
