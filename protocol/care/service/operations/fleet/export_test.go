package fleet

// PackageFor is for the browser test, which cannot be in this package: its harness imports the roster.
var PackageFor = packageFor

// RegisterKey gives the county the key of those packages.
var RegisterKey = registerKey
