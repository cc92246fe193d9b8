//! The texts of the console, from the folder `locales`.

tongguan_language::include_catalogue!();

#[cfg(test)]
mod tests {
    #[test]
    fn console_catalogue_is_complete_in_every_offered_language() {
        assert_eq!(super::TEXTS.find_faults(), [""; 0]);
    }
}
