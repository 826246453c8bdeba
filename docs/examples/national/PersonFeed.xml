<PersonFeed xmlns="http://www.chiss.org.cn/rhin/2015">
 <person>
  <identifier><system value="urn:oid:2.16.156.10011.2.5.1.4"/><value value="p1"/></identifier>
  <identifier><system value="urn:oid:2.16.156.10011.1.3"/><value value="990101195003071028"/></identifier>
  <name value="石大妹"/>
  <birthTime value="1950-03-07"/>
  <gender value="2"/>
  <address><text value="青石村 1 组"/></address>
  <telecom><use value="Telephone"/><value value="13800000000"/></telecom>
 </person>
</PersonFeed>
