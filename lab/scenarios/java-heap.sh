# cause: booking needs 64 MiB of heap, but JAVA_TOOL_OPTIONS limits it to 32 MiB.
# app: tickets
# expect: heap
# severity: critical
fault() { recreate booking; k set env deployment/booking SEAT_MAP_MB=64 JAVA_TOOL_OPTIONS=-Xmx32m; }
repair() { k set env deployment/booking JAVA_TOOL_OPTIONS=-Xmx160m; }
