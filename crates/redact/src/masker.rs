//! Finds secrets by their context, line by line: below `data:`, `env:` or `Environment:`, or after a command that prints one.

mod area;

use std::borrow::Cow;

use porthole_base::command_line::clients::{begins_with_client, find_client};

use crate::columns::{Columns, has_named_columns};
use crate::hit::{Finds, Found, Secret, tidy};
use crate::json::{Json, resolve};
use crate::keys::{Collection, collection, secret, secret_of_key};
use crate::line::{
    Pair, base64, column, ends_with_secret_key, is_block_header, is_json, leading_pair, prints_collection, prints_secret, prints_variables,
    typed, whole,
};
use crate::loose::{self, Open};
use crate::masker::area::Area;
use crate::program::{Argument, Program};
use crate::random::is_random;
use crate::siblings::Siblings;
use crate::words::{extent, starts_sentence};
use crate::{config, masked};

/// Scans a text line by line and tracks the constructs that span lines.
#[derive(Clone, Debug, Default)]
#[expect(clippy::struct_excessive_bools, reason = "each is about something else that an earlier line began")]
pub struct Masker {
    json: Json,
    /// The scanner is in the middle of a long line of JSON.
    inside: bool,
    /// The current indented block, with the column of its key.
    area: Option<(usize, Area)>,
    /// The current block scalar (`key: |`): the column of its key, and the kind of secret if it is masked entirely.
    block: Option<(usize, Option<Secret>)>,
    /// The current block is called `data`, so it may be that of a ConfigMap.
    is_config: bool,
    /// The name of the current environment variable.
    name: String,
    /// The scanner is inside a private key.
    key: bool,
    /// The previous line ended with a flag whose value is a secret.
    flag: bool,
    /// The previous line ended with a name whose value is a secret if it looks generated.
    label: bool,
    /// The previous line was wrapped between the key of a secret and its value.
    wrapped: bool,
    /// The `name` that belongs to the next `value`.
    siblings: Siblings,
    /// The collection that the command on the previous line prints.
    expected: Option<Collection>,
    /// The column of a list of arguments, and the program that they are for, if it takes a password in a short flag.
    program: Option<(usize, Program)>,
    /// The previous line was the `Data` heading of `kubectl describe`.
    heading: bool,
    /// The prompt of a command that prints a secret. Output is masked until the next prompt.
    output: Option<String>,
    /// That output is a table with a Secret's data, so it continues below a header.
    prints_table: bool,
    /// The previous line was a command without a prompt that passed a secret to `base64`.
    prints_base64: bool,
    /// A table with secrets in a column.
    columns: Columns,
    /// Number of following lines to scan unconditionally.
    forced_lines: u8,
}

impl Masker {
    /// Masks the secrets in a line. The tests call it for each line of a text, to check the faster scan of a whole text.
    pub fn line<'a>(&mut self, line: &'a str) -> Cow<'a, str> {
        let mut found = Vec::new();
        self.find(line, 0, 1, &mut found);
        masked(line, 0, &found)
    }

    /// Whether no state carries over, so that lines without a trigger word can be skipped.
    pub(super) fn idle(&self) -> bool {
        let Self {
            json,
            inside,
            area,
            block,
            is_config: _,
            name: _,
            key,
            flag,
            label,
            wrapped,
            siblings,
            expected,
            program,
            heading,
            output,
            prints_table: _,
            prints_base64,
            columns,
            forced_lines,
        } = self;
        !(*inside || *key || *flag || *label || *wrapped || siblings.is_open() || *heading || *prints_base64 || columns.open())
            && *forced_lines == 0
            && !json.open()
            && expected.is_none()
            && area.is_none()
            && block.is_none()
            && output.is_none()
            && program.is_none()
    }

    /// Records the secrets in a line. `base` is its offset in the text, and `number` is 1-based.
    pub(super) fn find(&mut self, line: &str, base: usize, number: u32, all: &mut Vec<Found>) {
        let before = all.len();
        let line = line.trim_end_matches(['\n', '\r']);
        let mut finds = Finds { all, base, line: number };
        if std::mem::take(&mut self.inside) {
            self.json.find(line, 0, true, &mut finds);
        } else {
            self.read(line, &mut finds);
        }
        tidy(line, base, before, all);
    }

    /// Scans a part of a line that is too long to buffer. Returns the number of bytes consumed.
    pub(super) fn part(&mut self, part: &str, base: usize, number: u32, all: &mut Vec<Found>) -> usize {
        let before = all.len();
        let mut finds = Finds { all, base, line: number };
        if !self.inside && !is_json(part.trim_start()) {
            // Stop at the last space, so that no word is split. A part without spaces is not ordinary text.
            let end = part.rfind(' ').map_or(part.len(), |at| at + 1);
            let whole = part.get(..end).unwrap_or_default();
            loose::find(whole, &mut finds);
            tidy(whole, base, before, all);
            return end;
        }
        self.inside = true;
        let read = self.json.find(part, 0, false, &mut finds);
        tidy(part, base, before, all);
        read
    }

    fn read(&mut self, line: &str, finds: &mut Finds<'_>) {
        let column = column(line);
        let content = line.get(column..).unwrap_or_default().trim_end();
        self.forced_lines = self.forced_lines.saturating_sub(1);
        self.siblings.track_hunk(line);
        if content.is_empty() {
            self.output = None;
            self.columns = Columns::None;
            return;
        }
        if !self.json.open() {
            self.columns.line(line, finds);
        }
        let finds = &mut finds.within(column);
        if std::mem::take(&mut self.prints_base64) && base64(content) && content.bytes().any(|it| !it.is_ascii_lowercase()) {
            return finds.push(0, content.len(), Secret::Output);
        }
        if std::mem::replace(&mut self.wrapped, ends_with_secret_key(content)) {
            let (from, to) = extent(content, if content.starts_with("\\ ") { 2 } else { 0 });
            finds.push(from, to, Secret::Password);
        }
        if self.key && self.private_key(content, finds) || self.output.is_some() && self.printed(line, content, finds) {
            return;
        }
        if let Some((at, mask)) = self.block {
            match mask {
                _ if column <= at => self.block = None,
                Some(Secret::Data) if self.is_config => return config::push_line(content, finds),
                Some(kind) => return finds.push(0, content.len(), kind),
                None => return self.scan_unstructured(content, finds),
            }
        }
        let expected = self.expected.take();
        self.named_value(column, content, finds);
        if std::mem::take(&mut self.heading) && content.starts_with("====") {
            self.area = Some((column, Area::Described(false)));
            return;
        }
        let item = content.starts_with("- ");
        match self.area {
            Some((_, Area::Described(shown))) => return self.described(content, shown, finds),
            Some((at, area)) if column > at || column == at && item && area == Area::Env => {
                // Secret data is never a list, and in `describe` output a volume or container may be named `data`.
                let described = ["Type:  ", "Container ID:  ", "Image:  "].iter().any(|it| content.starts_with(it));
                if matches!(area, Area::Data | Area::Secrets) && item || described {
                    self.area = None;
                } else if !is_json(content) || area == Area::Environment {
                    return self.within(area, column, content, finds);
                }
            }
            Some((at, Area::Printed)) if column == at && content.split_once('=').is_some_and(|(name, _)| !name.contains(' ')) => {
                return self.within(Area::Printed, column, content, finds);
            }
            _ => self.area = None,
        }
        if is_json(content) {
            if !self.json.open() {
                self.json = expected.map_or_else(Json::default, Json::of_collection);
            }
            self.json.find(content, 0, true, finds);
            return;
        }
        self.json = Json::default();
        if std::mem::take(&mut self.flag) {
            let value = content.trim_start_matches("- ");
            if is_block_header(value) {
                self.block = Some((column, Some(Secret::Password)));
                return;
            }
            if !value.starts_with('-') {
                let (from, to) = whole(content, content.len() - value.len());
                return finds.push(from, to, Secret::Password);
            }
        }
        if self.argument(column, content, finds) {
            return;
        }
        self.begin(column, content, finds);
        self.scan_unstructured(content, finds);
    }

    /// Finds a value that is a secret because of a name on an earlier line.
    fn named_value(&mut self, column: usize, content: &str, finds: &mut Finds<'_>) {
        let pair = leading_pair(content);
        let (from, to) = whole(content, pair.map_or(content.len() - content.trim_start_matches("- ").len(), |it| it.value));
        let value = content.get(from..to).unwrap_or_default();
        if std::mem::take(&mut self.label) && pair.is_none() && is_random(value) {
            finds.push(from, to, Secret::Token);
        }
        // `within` reads the variables below `env:`.
        let in_env = self.area.is_some_and(|(at, area)| area == Area::Env && column > at);
        match self.siblings.read(column, pair, value).filter(|_| !in_env) {
            Some(kind) if is_block_header(value) => {
                self.block = Some((column + pair.map_or(0, |it| it.at), Some(kind)));
            }
            Some(kind) => finds.push(from, to, kind),
            None => {}
        }
    }

    /// Scans one line of an argument list. Returns whether this argument or the next contains a password.
    fn argument(&mut self, column: usize, content: &str, finds: &mut Finds<'_>) -> bool {
        let argument = content.trim_start_matches("- ");
        let before = content.len() - argument.len();
        let (from, to) = whole(content, before);
        let argument = content.get(from..to).unwrap_or_default();
        let Some((_, program)) = self.program.filter(|(at, _)| *at == column) else {
            self.program = Program::from_argument(argument).map(|it| (column, it));
            return false;
        };
        match program.argument(argument) {
            Argument::Flag => self.flag = true,
            Argument::Attached(at) => finds.push(from + at, to, Secret::Password),
            Argument::Other => return false,
        }
        true
    }

    /// Updates the state for any construct that starts on this line.
    fn begin(&mut self, column: usize, content: &str, finds: &mut Finds<'_>) {
        self.heading = matches!(content, "Data" | "BinaryData");
        if let Some(prompt) = prints_secret(content) {
            self.output = Some(prompt.to_owned());
            self.prints_table = has_named_columns(content) && content.contains(".data");
        } else if prints_variables(content) {
            self.area = Some((column, Area::Printed));
        } else if content.contains("kubeadm") && content.contains("token") {
            self.forced_lines = 2;
        }
        self.expected = prints_collection(content);
        if has_named_columns(content) {
            self.columns = Columns::Named;
        }
        let Some(Pair { key, at, value }) = leading_pair(content) else { return };
        let text = content.get(value..).unwrap_or_default();
        let area = match key {
            "data" | "stringData" | "binaryData" => Area::Data,
            "secrets" => Area::Secrets,
            // Bug reports have an unindented heading "Env:".
            _ if collection(key) == Some(Collection::Env) && (column > 0 || key.starts_with(char::is_lowercase)) => Area::Env,
            "Environment" => Area::Environment,
            "kind" => return resolve(text, finds.all),
            _ if text.starts_with(['|', '>']) && secret_of_key(key).is_some() => {
                self.block = Some((column + at, secret_of_key(key)));
                return;
            }
            _ => return,
        };
        if text.is_empty() {
            self.area = Some((column + at, area));
            self.is_config = key == "data";
        }
    }

    /// Scans a line whose context does not make it a secret.
    fn scan_unstructured(&mut self, content: &str, finds: &mut Finds<'_>) {
        if let Some(Pair { key, value, .. }) = leading_pair(content) {
            let (from, to) = whole(content, value);
            let text = content.get(from..to).unwrap_or_default();
            let sentence = text.split_once(' ').is_some_and(|(word, rest)| starts_sentence(word, rest));
            if let Some(kind) = secret(key, text).filter(|_| !sentence && !text.starts_with(['{', '|', '>'])) {
                return finds.push(from, to, kind);
            }
        }
        for (mark, quote) in [("{\"", 0), ("{\\\"", 1)] {
            if let Some(at) = content.find(mark) {
                Json::default().find(content.get(at..).unwrap_or_default(), quote, true, &mut finds.within(at));
                break;
            }
        }
        let Open { key, flag, label, prints_base64 } = loose::find(content, finds);
        (self.key, self.flag, self.label) = (key, flag, label);
        if prints_base64 {
            self.output = typed(content).map(str::to_owned);
            self.prints_base64 = self.output.is_none();
        }
    }

    /// Masks a line of a private key. Returns whether the line belongs to the key.
    fn private_key(&mut self, content: &str, finds: &mut Finds<'_>) -> bool {
        self.key = false;
        if content.contains("-----END") {
            return true;
        }
        // In a log, each line starts with a timestamp.
        let word = content.rfind([' ', '\t']).map_or(0, |at| at + 1);
        let body = content.get(word..).is_some_and(|it| base64(it) && (word == 0 || it.len() > 15));
        let header = content.starts_with("Proc-Type:") || content.starts_with("DEK-Info:");
        self.key = body || header;
        if body {
            finds.push(word, content.len(), Secret::PrivateKey);
        }
        self.key
    }

    /// Masks the output of a command that prints a secret. Returns whether the line is such output.
    fn printed(&mut self, line: &str, content: &str, finds: &mut Finds<'_>) -> bool {
        let prompt = self.output.as_deref().unwrap_or_default();
        // The value has no trailing newline, so the next prompt follows on the same line.
        let next = if prompt.is_empty() { None } else { content.find(prompt) };
        if std::mem::take(&mut self.prints_table) && content.starts_with("NAME") {
            return true;
        }
        let is_message = ["Error", "error", "NAME", "No resources", "Unable", "Warning"].iter().any(|it| content.starts_with(it));
        let is_command = find_client(line).and_then(|at| line.get(at..)).is_some_and(|rest| begins_with_client(rest.split_whitespace()));
        if is_message || next.is_some() || is_command || line.contains("kubectl ") {
            self.output = None;
            finds.push(0, next.unwrap_or(0), Secret::Output);
            return false;
        }
        finds.push(0, content.len(), Secret::Output);
        true
    }
}
