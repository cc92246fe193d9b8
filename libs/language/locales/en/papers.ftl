refusal-paper-incomplete = The paper needs values that are not entered yet. Enter them, then print it again.
refusal-paper-not-offered = This paper is not offered for these cars. The list of papers says why.
refusal-paper-outdated = A value changed after this paper was printed. Print, seal and scan it again.
