# cause: CronJob report queries the table sales, which does not exist.
# app: shop
# expect: sales
# wait: 95
works() { serves && ! k get jobs --sort-by=.metadata.creationTimestamp --no-headers | tail -n 1 | grep -v Complete; }
fault() { edit cronjob/report 's/from orders/from sales/'; k patch cronjob report -p 'spec: {schedule: "* * * * *"}'; }
repair() { edit cronjob/report 's/from sales/from orders/'; }
