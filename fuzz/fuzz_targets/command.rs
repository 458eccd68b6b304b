#![no_main]

use porthole_base::command_line::CommandLine;
use porthole_read::ingest::command::is_tool_command;
use porthole_read::parse::kube_context::KubeContext;

use libfuzzer_sys::fuzz_target;

// Each line is a command, and may switch the context of the next.
fuzz_target!(|text: &str| {
    let mut context = KubeContext::default();
    for line in text.lines() {
        is_tool_command(line);
        context.add_selection(&mut CommandLine::parse(line), line);
    }
});
