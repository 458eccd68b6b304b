# cause: A sysctl leaves api two ephemeral ports, so it cannot open new connections to db. All pods are ready.
# app: shop
# set: sregym
# workload: api
# expect: ip_local_port_range|sysctl|(ephemeral|source|outgoing|outbound) port|local ports|port range|out of ports|ports? (are |is )?exhaust
# ready: yes
prepare() { container shopper shopper 'command: [sh, -c, "while sleep 2; do timeout 8 wget -q -O /dev/null http://web/orders && echo ok; done"]'; }
# Each port is free once a minute, so a single request can succeed.
responds() { request web orders && request web orders && request web orders; }
fault() { pod api 'securityContext: {sysctls: [{name: net.ipv4.ip_local_port_range, value: "40000 40001"}]}'; }
repair() { undo api; }
