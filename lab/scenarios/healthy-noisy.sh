# cause: None that users notice. search cannot export traces, and a scanner has just asked for 60 missing pages.
# app: gallery
# set: gallery
variant='s|env: .{name: MONGO_URL|env: [{name: OTEL_EXPORTER_OTLP_ENDPOINT, value: "http://otel-collector.monitoring:4318"}, {name: MONGO_URL|'
fault() { sleep 70; on site curl -s "http://172.30.0.11:$(k get service edge -o 'jsonpath={.spec.ports[0].nodePort}')/old/page[1-60].php" > /dev/null; }
