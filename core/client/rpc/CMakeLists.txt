# etcd's messages, generated from our own text of them. Include them as "rpc.pb.h", "kv.pb.h", "auth.pb.h";
# who does links etcdscope_proto. Not a module: generated code gets none of our warnings.
set(PROTO_OUT "${CMAKE_CURRENT_BINARY_DIR}/proto")
set(PROTO_GENERATED)
set(PROTO_TEXTS)
foreach(proto kv auth rpc)
  list(APPEND PROTO_TEXTS "${CMAKE_CURRENT_SOURCE_DIR}/proto/${proto}.proto")
  list(APPEND PROTO_GENERATED "${PROTO_OUT}/${proto}.pb.cc" "${PROTO_OUT}/${proto}.pb.h")
endforeach()
file(MAKE_DIRECTORY "${PROTO_OUT}")
add_custom_command(
  OUTPUT ${PROTO_GENERATED}
  COMMAND protobuf::protoc "--proto_path=${CMAKE_CURRENT_SOURCE_DIR}/proto" "--cpp_out=${PROTO_OUT}" ${PROTO_TEXTS}
  DEPENDS ${PROTO_TEXTS} protobuf::protoc
  COMMENT "Generating etcd's messages"
  VERBATIM)
add_library(etcdscope_proto STATIC ${PROTO_GENERATED})
set_target_properties(etcdscope_proto PROPERTIES AUTOMOC OFF AUTORCC OFF)
target_compile_features(etcdscope_proto PUBLIC cxx_std_20)
target_compile_options(etcdscope_proto PRIVATE -w)
if(ETCDSCOPE_HARDENED)
  target_link_libraries(etcdscope_proto PRIVATE etcdscope_hardening)
else()
  target_compile_options(etcdscope_proto PRIVATE -O0 -g0) # a minute of compiling, and no time is spent in it
endif()
target_include_directories(etcdscope_proto SYSTEM PUBLIC "${PROTO_OUT}")
target_link_libraries(etcdscope_proto PUBLIC protobuf::libprotobuf)

etcdscope_module(
  OPTIMISATION high
  SOURCES
  authenticator.cpp
  authenticator.h
  channel.cpp
  channel.h
  channelprobe.cpp
  channelprobe.h
  clusterchannel.cpp
  clusterchannel.h
  clusterstream.cpp
  clusterstream.h
  connectioncheck.cpp
  connectioncheck.h
  credentials.h
  endpointchannel.cpp
  endpointchannel.h
  failedstream.h
  fieldscanner.cpp
  fieldscanner.h
  gatewaychannel.cpp
  gatewaychannel.h
  gatewayjson.cpp
  gatewayjson.h
  gatewaystream.cpp
  gatewaystream.h
  grpcchannel.cpp
  grpcchannel.h
  grpcframes.cpp
  grpcframes.h
  grpcstream.cpp
  grpcstream.h
  gzip.cpp
  gzip.h
  hotdecoder.cpp
  hotdecoder.h
  method.h
  methods.h
  replystream.cpp
  replystream.h
  status.cpp
  status.h
  unarycall.cpp
  unarycall.h
  USES
  core/base
  core/client/net
  LIBRARIES
  etcdscope_proto
  PkgConfig::Formats
  Qt6::Network)
