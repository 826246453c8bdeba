package voicecommand

// Size of a vector.
const Size = size

// Vectors is how many phrases the model knows, with those that mean no command.
func Vectors() int { return len(trained().known) }
