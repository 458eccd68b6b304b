#![no_main]

use porthole_base::span::Span;
use porthole_read::ingest::command::{Command, is_tool_command};
use porthole_read::parse::kube_context::KubeContext;
use porthole_read::parse::kubectl_command::KubectlCommand;

use libfuzzer_sys::fuzz_target;

// Each line is a command, and may switch the context of the next.
fuzz_target!(|text: &str| {
    let mut context = KubeContext::default();
    for line in text.lines() {
        is_tool_command(line);
        let command = Command::parse(line, Span::default());
        context.add_selection(&mut KubectlCommand::parse(&command), &command);
    }
});
