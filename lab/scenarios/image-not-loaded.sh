# cause: The new image of booking is not on the nodes, and its pull policy is Never. The old pod still serves.
# app: tickets
# expect: Never
fault() { container booking booking 'image: "images.test/tickets-booking:2.2", imagePullPolicy: Never'; }
repair() { undo booking; }
