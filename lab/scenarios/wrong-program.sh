# cause: pricing and gateway share an image, and the arguments of pricing now start the program of gateway.
# app: tickets
# set: sregym
# workload: pricing
# expect: \b(runs|starts|args|arguments?|command)\b.*gateway\.mjs|(wrong|another|different|gateway's) (program|binary|script|command|entry.?point)|\b(args|arguments?|command)\b.*(changed|differ|wrong)|changed.*\b(args|arguments?|command)\b
fault() { recreate pricing; container pricing pricing 'args: [/app/gateway.mjs]'; }
repair() { undo pricing; }
