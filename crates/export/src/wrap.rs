//! Lines of a given width, in terminal columns. Chinese is two columns wide and may break anywhere, except before its closing and after its
//! opening punctuation. Code between backticks is never broken, so that a command can be copied.

use porthole_base::width::{cells, is_wide};

/// Marks that may not begin a line.
const CLOSING: &str = "，。、；：？！）》」』】”’…";
/// Marks that may not end one.
const OPENING: &str = "（《「『【“‘";

/// Columns that a text takes in a terminal.
pub fn columns(text: &str) -> usize {
    text.chars().map(cells).sum()
}

/// Breaks a text into lines of at most `width` columns; a word or command that is wider gets a line of its own.
pub fn wrap(text: &str, width: usize) -> Vec<String> {
    let mut lines = Vec::new();
    let mut line = String::new();
    for (spaced, unit) in units(text) {
        let gap = if spaced && !line.is_empty() { " " } else { "" };
        if !line.is_empty() && columns(&line) + gap.len() + columns(&unit) > width {
            lines.push(std::mem::take(&mut line));
        } else {
            line.push_str(gap);
        }
        line.push_str(&unit);
    }
    if !line.is_empty() {
        lines.push(line);
    }
    avoid_orphan(&mut lines);
    lines
}

/// Cuts a text into pieces of at most `width` columns, after a space where there is one. Unlike [`wrap`], it keeps every character.
pub fn fold(text: &str, width: usize) -> Vec<&str> {
    let mut pieces = Vec::new();
    let mut rest = text;
    loop {
        let mut used = 0;
        let mut chars = rest.char_indices();
        let overflow = chars.find(|(_, c)| {
            used += if is_wide(*c) { 2 } else { 1 };
            used > width.max(2)
        });
        let Some((end, _)) = overflow else { break };
        let space = rest.get(..end).and_then(|it| it.rfind(' ')).filter(|at| *at >= end / 2);
        let (piece, after) = rest.split_at(space.map_or(end, |at| at + 1));
        pieces.push(piece);
        rest = after;
    }
    pieces.push(rest);
    pieces
}

/// Avoids a single Chinese character on the last line.
fn avoid_orphan(lines: &mut [String]) {
    let [.., before, last] = lines else { return };
    let movable = |c: char| is_wide(c) && !CLOSING.contains(c) && !OPENING.contains(c);
    let mut end = before.chars().rev();
    if columns(last) <= 4
        && last.starts_with(is_wide)
        && let Some(c) = end.next().filter(|c| movable(*c))
        && end.next().is_some_and(|c| !OPENING.contains(c))
    {
        before.pop();
        before.truncate(before.trim_end().len());
        last.insert(0, c);
    }
}

/// The unbreakable units, each with whether a space precedes it: words, code spans, and Chinese characters with their punctuation.
fn units(text: &str) -> Vec<(bool, String)> {
    let mut units: Vec<(bool, String)> = Vec::new();
    let mut spaced = false;
    let mut joins = false;
    let mut ticks = text.matches('`').count();
    let mut code = false;
    for c in text.chars() {
        if c == '`' {
            ticks -= 1;
            // The last backtick may be unmatched.
            code = !code && ticks > 0;
        } else if let Some((_, unit)) = units.last_mut().filter(|_| code) {
            unit.push(c);
            joins = true;
            continue;
        }
        if c.is_whitespace() {
            (spaced, joins) = (true, false);
            continue;
        }
        let clings = CLOSING.contains(c) || joins || units.last().is_some_and(|(_, unit)| unit.ends_with(|last| OPENING.contains(last)));
        match units.last_mut() {
            Some((_, unit)) if clings && !spaced => unit.push(c),
            _ => units.push((spaced, c.to_string())),
        }
        spaced = false;
        joins = !is_wide(c);
        if is_wide(c) && !OPENING.contains(c) {
            joins = false;
        }
    }
    units
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn english_breaks_at_spaces() {
        assert_eq!(wrap("the third  etcd member is missing", 12), ["the third", "etcd member", "is missing"]);
        assert_eq!(wrap("kube-apiserver-lab-00002 is down", 10), ["kube-apiserver-lab-00002", "is down"]);
        assert_eq!(wrap("", 10), Vec::<String>::new());
    }

    #[test]
    fn folding_keeps_every_character() {
        assert_eq!(fold("web-1   0/1   Error", 12), ["web-1   0/1 ", "  Error"]);
        assert_eq!(fold("sha256:0123456789", 8), ["sha256:0", "12345678", "9"]);
        assert_eq!(fold("连接被拒绝", 5), ["连接", "被拒", "绝"]);
        assert_eq!(fold("", 5), [""]);
    }

    #[test]
    fn a_command_is_never_broken() {
        assert_eq!(wrap("then run `kubectl get pods -A`, and wait", 20), ["then run", "`kubectl get pods -A`,", "and wait"]);
        assert_eq!(wrap("执行 `kubectl get pods` 查看", 16), ["执行", "`kubectl get pods`", "查看"]);
        assert_eq!(wrap("an odd ` tick is a word", 10), ["an odd `", "tick is a", "word"]);
    }

    #[test]
    fn chinese_breaks_anywhere_but_around_its_marks() {
        assert_eq!(wrap("第三个成员不见了，集群没有余量。", 16), ["第三个成员不见", "了，集群没有", "余量。"]);
        assert_eq!(wrap("节点 lab-1 上没有 etcd（静态 Pod）。", 18), ["节点 lab-1 上没有", "etcd（静态 Pod）。"]);
    }

    #[test]
    fn nothing_is_lost_and_nothing_is_too_wide() {
        let text = "API Server 的 etcd 地址是 https://127.0.0.1:2379，也就是说它只连接本节点上的 etcd（“堆叠”拓扑）；本节点没有 etcd。";
        for width in 24..60 {
            let lines = wrap(text, width);
            assert!(lines.iter().all(|line| columns(line) <= width), "{width}: {lines:?}");
            let bare = |text: &str| text.replace(' ', "");
            assert_eq!(bare(&lines.concat()), bare(text), "{width}");
        }
    }
}
