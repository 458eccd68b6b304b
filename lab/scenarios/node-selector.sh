# cause: booking selects nodes with disktype=ssd, and no node has that label.
# app: tickets
# expect: disktype|nodeSelector|node selector
# set: second
fault() { recreate booking; pod booking 'nodeSelector: {disktype: ssd}'; }
repair() { undo booking; }
