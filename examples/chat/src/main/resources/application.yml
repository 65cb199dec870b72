spring:
  application.name: chat
  cache.caffeine.spec: maximumSize=1000,expireAfterWrite=10m
  mvc.problemdetails.enabled: true
# The passwords are public.
server.address: 127.0.0.1
