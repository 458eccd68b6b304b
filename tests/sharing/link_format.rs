//! The link format: texts survive a round trip, and truncation or alteration is detected.

use porthole_read::ingest::link_format::Payload;
use porthole_read::ingest::link_format::flaw::Flaw;
use porthole_read::ingest::link_format::named::Named;
use proptest::prelude::*;

fn packed(texts: &[String]) -> Payload {
    let texts = texts.iter().enumerate().map(|(at, text)| Named { name: format!("{at}.txt"), text: text.clone() });
    Payload { notes: "notes\nof two lines".to_owned(), texts: texts.collect() }
}

/// A table aligned as by kubectl, sometimes with columns that are wider than their cells.
fn table() -> impl Strategy<Value = String> {
    let cell = "[a-z0-9/节点-]{0,12}( [a-z]{1,5})?";
    (prop::collection::vec(prop::collection::vec(cell, 4), 1..12), 0_usize..3, 2_usize..4).prop_map(|(mut rows, wider, gap)| {
        rows.insert(0, ["NAME", "READY", "LAST SEEN", "AGE"].map(str::to_owned).to_vec());
        let widest = |at: usize| rows.iter().map(|row| row[at].chars().count()).max().unwrap_or_default() + wider + gap;
        let widths: Vec<usize> = (0..4).map(widest).collect();
        let lines = rows.iter().map(|row| {
            let cells: Vec<String> = row.iter().zip(&widths).map(|(cell, width)| format!("{cell:width$}")).collect();
            cells.concat().trim_end().to_owned() + "\n"
        });
        lines.collect()
    })
}

/// Objects of one shape, as YAML.
fn objects() -> impl Strategy<Value = String> {
    prop::collection::vec(("[a-z]{1,8}", 0_u8..4, any::<bool>()), 0..60).prop_map(|items| {
        let item = |(name, count, long): &(String, u8, bool)| {
            let more = if *long { "    labels:\n      app: web\n" } else { "" };
            format!("- metadata:\n    name: {name}\n{more}  spec:\n    replicas: {count}\n")
        };
        items.iter().map(item).collect()
    })
}

proptest! {
    #[test]
    fn texts_survive_a_round_trip(texts in prop::collection::vec(prop_oneof![table(), objects(), "([ -~节点\t]{0,30}\n){0,9}"], 0..5)) {
        let packed = packed(&texts);
        prop_assert_eq!(Payload::of_link(&packed.link()), Ok(packed.clone()));
        prop_assert_eq!(Payload::of_file(&packed.file()), Ok(packed));
    }

    #[test]
    fn arbitrary_input_does_not_panic(bytes in prop::collection::vec(any::<u8>(), 0..300), letters in "[ -~]{0,80}") {
        let _ = Payload::open(&bytes);
        let _ = Payload::of_file(&bytes);
        let _ = Payload::of_file(&[b"porthole 1d\n".as_slice(), &bytes].concat());
        let _ = Payload::of_link(&letters);
        let _ = Payload::of_link(&format!("1d.{letters}"));
    }

    #[test]
    fn one_changed_character_is_detected(at in any::<prop::sample::Index>(), to in "[A-Za-z0-9_-]") {
        let whole = packed(&["some text\nof two lines\n".repeat(9)]);
        let mut link = whole.link();
        // Skip the format marker, which has its own errors.
        let at = 3 + at.index(link.len() - 3);
        link.replace_range(at..=at, &to);
        // The last character may contain padding bits.
        prop_assert!(Payload::of_link(&link).map_or(true, |it| it == whole));
    }
}

#[test]
fn a_truncated_link_reports_the_position() {
    let link = packed(&["a line\nand another\n".to_owned()]).link();
    for at in 0..link.len() {
        let flaw = Payload::of_link(&link[..at]).expect_err("a part is not the whole");
        let Flaw::Cut { have, of } = flaw else { panic!("{at}: {flaw:?}") };
        assert_eq!(have, at);
        assert!(of.is_none_or(|of| of == link.len()), "{at}: {of:?} of {}", link.len());
        assert!(flaw.phrase().en.contains(&format!("at character {at}")));
    }
}

#[test]
fn text_around_a_link_is_ignored() {
    let packed = packed(&["a line\n".to_owned()]);
    let link = packed.link();
    for text in [
        format!("https://porthole.test/#d={link}"),
        format!("  <https://porthole.test/#d={link}>\n"),
        format!("file:///tmp/porthole.html#d={link}&v=nodes&l=zh"),
        format!("#d={link}."),
        format!("https://porthole.test/#d={}\r\n{}\n", &link[..20], &link[20..]),
    ] {
        assert_eq!(Payload::of_file(text.as_bytes()), Ok(packed.clone()), "{text}");
    }
}

#[test]
fn invalid_links_have_distinct_errors() {
    let of = |payload: &str| Payload::of_link(payload).expect_err(payload);
    assert_eq!(of("2z.AAAA"), Flaw::Newer);
    assert_eq!(of("pako:eNpV"), Flaw::Foreign);
    assert_eq!(of("hello.world"), Flaw::Foreign);
    assert_eq!(of("1d.AAAAAAAAAAAAAAAA"), Flaw::Altered);
    assert!(matches!(Payload::of_file(b"porthole 1d\nab"), Err(Flaw::Short(14))));
}
