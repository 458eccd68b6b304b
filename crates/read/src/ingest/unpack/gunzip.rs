//! Gzip framing, including several members (`cat a.gz b.gz`) and trailing zeros.
//!
//! Not flate2's `MultiGzDecoder`, which rejects trailing zeros; here truncation is also distinguished from corruption.

use flate2::Crc;

use super::inflate::Inflate;
use super::stream::{Fault, Stream};

/// The position within a member.
enum Place {
    Header,
    Text,
    Ended,
}

/// The content of the gzip members.
pub(crate) struct Gunzip<'a> {
    inflate: Inflate<'a>,
    place: Place,
    /// Checksum and length (modulo 2³²) of the member's content so far.
    crc: Crc,
}

impl<'a> Gunzip<'a> {
    pub(crate) fn new(stream: &'a mut dyn Stream) -> Self {
        Self { inflate: Inflate::new(stream), place: Place::Header, crc: Crc::new() }
    }

    /// Reads a member's header: magic number, method, flags, time and system, and the optional fields.
    fn header(&mut self) -> Result<(), Fault> {
        let below = &mut self.inflate.below;
        for expected in [0x1F, 0x8B, 8] {
            if below.byte()? != expected {
                return Err(Fault::Corrupt);
            }
        }
        let flags = below.byte()?;
        for _ in 0..6 {
            below.byte()?;
        }
        if flags & 4 != 0 {
            let length = u16::from_le_bytes([below.byte()?, below.byte()?]);
            for _ in 0..length {
                below.byte()?;
            }
        }
        // Name and comment, each terminated by a zero.
        for announced in [flags & 8, flags & 16] {
            while announced != 0 && below.byte()? != 0 {}
        }
        if flags & 2 != 0 {
            below.byte()?;
            below.byte()?;
        }
        Ok(())
    }

    /// Reads checksum and length after a member, and checks whether another one follows.
    fn trailer(&mut self) -> Result<Place, Fault> {
        let below = &mut self.inflate.below;
        let expected = self.crc.sum().to_le_bytes().into_iter().chain(self.crc.amount().to_le_bytes());
        for expected in expected {
            if below.byte()? != expected {
                return Err(Fault::Corrupt);
            }
        }
        loop {
            match below.next()?.first() {
                None => return Ok(Place::Ended),
                Some(0) => below.pass(1),
                Some(_) => return Ok(Place::Header),
            }
        }
    }
}

impl Stream for Gunzip<'_> {
    fn read(&mut self, into: &mut [u8]) -> Result<usize, Fault> {
        loop {
            match self.place {
                Place::Header => {
                    self.header()?;
                    self.inflate.restart();
                    self.crc.reset();
                    self.place = Place::Text;
                }
                Place::Text => {
                    let read = self.inflate.read(into)?;
                    if read > 0 || into.is_empty() {
                        self.crc.update(into.get(..read).unwrap_or_default());
                        return Ok(read);
                    }
                    self.place = self.trailer()?;
                }
                Place::Ended => return Ok(0),
            }
        }
    }
}
