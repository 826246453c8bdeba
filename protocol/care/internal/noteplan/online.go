package noteplan

// NotExamined stands in place of the examination in the note of an online case.
const NotExamined = "网上问诊，未做体格检查"
