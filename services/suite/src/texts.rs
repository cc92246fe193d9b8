//! The texts of the command line, from the folder `locales`.

tongguan_language::include_catalogue!();

#[cfg(test)]
mod tests {
    #[test]
    fn command_line_catalogue_is_complete_in_every_offered_language() {
        assert_eq!(super::TEXTS.find_faults(), [""; 0]);
    }
}
