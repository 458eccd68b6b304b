//! Rereads every line of the inputs without keeping the texts in memory.

use std::io::Read;
use std::ops::ControlFlow;

use porthole_base::span::SourceId;
use porthole_read::ingest::sources::offset;
use porthole_read::ingest::unpack::{Limits, unpack};
use porthole_read::ingest::window::Window;

use crate::Session;
use crate::report::UNREAD_REST;

impl Session {
    /// Visits every line in order with its source index, line number and text. The text is cleaned and its secrets are masked.
    pub fn walk(&self, visit: &mut dyn FnMut(u32, u32, &str)) {
        for (at, input) in self.inputs.iter().enumerate() {
            // The files of an input come in the order of its sources. Skipped files have none, nor have those after the last source.
            let mut sources = self.sources.iter().enumerate().skip(self.sources.partition_point(|it| it.input < at)).peekable();
            unpack(&input.name, input.origin.as_ref(), Limits::default(), &mut |packed| {
                if sources.peek().is_none_or(|(_, it)| it.input != at || it.bytes == 0 && it.name == UNREAD_REST) {
                    return ControlFlow::Break(());
                }
                let Some((source, of)) = sources.next_if(|(_, it)| it.name == packed.path) else { return ControlFlow::Continue(()) };
                let (source, secrets) = (offset(source), self.secrets(of));
                let mut content = packed.content.take(of.bytes);
                let Ok(mut window) = Window::new(SourceId(source), &mut content, 0) else {
                    return ControlFlow::Continue(());
                };
                loop {
                    let lines = window.look().len();
                    if lines == 0 {
                        return ControlFlow::Continue(());
                    }
                    for line in 0..lines {
                        let number = window.number(line);
                        visit(source, number, &self.recurring.apply(window.masked(line, secrets)));
                    }
                    window.advance(lines);
                }
            });
        }
    }
}
