#![no_main]

use libfuzzer_sys::fuzz_target;
use porthole::ingest::command::{Command, is_tool_command};
use porthole::parse::kube_context::KubeContext;
use porthole::parse::kubectl_command::KubectlCommand;
use porthole_base::span::Span;

// Each line is a command, and may switch the context of the next.
fuzz_target!(|text: &str| {
    let mut context = KubeContext::default();
    for line in text.lines() {
        is_tool_command(line);
        let command = Command::parse(line, Span::default());
        context.add_selection(&mut KubectlCommand::parse(&command), &command);
    }
});
