etcdscope_module(
  OPTIMISATION low
  SOURCES
  keychainprobe.cpp
  keychainprobe.h
  keychainsecretstore.cpp
  keychainsecretstore.h
  USES
  core/base
  core/connections/profiles
  LIBRARIES
  Qt6Keychain::Qt6Keychain
  $<$<BOOL:${ETCDSCOPE_FREEDESKTOP}>:Qt6::DBus>)
# Before 0.14.2, QtKeychain does not know Plasma 6, and uses the Secret Service there instead of KWallet.
if(Qt6Keychain_VERSION VERSION_LESS 0.14.2)
  target_compile_definitions(etcdscope_core_connections_keychain PRIVATE ETCDSCOPE_NEWEST_KWALLET=5)
else()
  target_compile_definitions(etcdscope_core_connections_keychain PRIVATE ETCDSCOPE_NEWEST_KWALLET=6)
endif()
if(Qt6Keychain_VERSION VERSION_GREATER_EQUAL 0.16)
  target_compile_definitions(etcdscope_core_connections_keychain PRIVATE ETCDSCOPE_KEYCHAIN_READS_BACKEND)
endif()
