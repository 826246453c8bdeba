<?xml version="1.0" encoding="UTF-8"?>
<PRPA_IN201311UV02 ITSVersion="XML_1.0" xmlns="urn:hl7-org:v3">
 <id root="2.16.156.10011.2.5.1.1" extension="aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"/>
 <creationTime value="20300107090000"/>
 <interactionId root="2.16.156.10011.2.5.1.2" extension="PRPA_IN201311UV02"/>
 <processingCode code="P"/>
 <processingModeCode/>
 <acceptAckCode code="AL"/>
 <receiver typeCode="RCV">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="PLATFORM"/></id></device>
 </receiver>
 <sender typeCode="SND">
  <device classCode="DEV" determinerCode="INSTANCE"><id><item root="2.16.156.10011.2.5.1.3" extension="XIANGYI-01"/></id></device>
 </sender>
 <controlActProcess classCode="CACT" moodCode="EVN">
  <subject typeCode="SUBJ">
   <registrationRequest classCode="REG" moodCode="RQO">
    <statusCode code="active"/>
    <subject1 typeCode="SBJ">
     <patient classCode="PAT">
      <id><item root="2.16.156.10011.2.5.1.4" extension="p2"/></id>
      <statusCode code="active"/>
      <effectiveTime><any value="20300107090000"/></effectiveTime>
      <patientPerson>
       <id><item root="2.16.156.10011.1.3" extension="990101195003071028"/></id>
       <idCategory code="01" codeSystem="2.16.156.10011.2.3.1.1" codeSystemName="身份证件类别代码表">
        <displayName value="居民身份证"/>
       </idCategory>
       <name><item><part value="石大妹"/></item></name>
       <telecom><item/></telecom>
       <administrativeGenderCode code="2" codeSystem="2.16.156.10011.2.3.3.4"><displayName value="女性"/></administrativeGenderCode>
       <birthTime value="19500307"/>
       <addr><item><part value="青石村 1 组"/></item></addr>
       <maritalStatusCode code="90" codeSystem="2.16.156.10011.2.3.3.5"><displayName value="未说明的婚姻状况"/></maritalStatusCode>
       <ethnicGroupCode><item code="01" codeSystem="2.16.156.10011.2.3.3.3"><displayName value="汉族"/></item></ethnicGroupCode>
       <asEmployee classCode="EMP">
        <occupationCode code="90" codeSystem="2.16.156.10011.2.3.3.13"><displayName value="其他"/></occupationCode>
        <employerOrganization classCode="ORG" determinerCode="INSTANCE">
         <name/>
         <contactParty classCode="CON"><telecom/></contactParty>
        </employerOrganization>
       </asEmployee>
       <asOtherIDs classCode="PAT">
        <id><item root="2.16.156.10011.2.5.1.4" extension="p2"/></id>
        <scopingOrganization classCode="ORG" determinerCode="INSTANCE">
         <id><item root="2.16.156.10011.1.5" extension="12990101000000019T"/></id>
        </scopingOrganization>
       </asOtherIDs>
       <personalRelationship>
        <code code="8" codeSystem="2.16.156.10011.2.3.3.8" codeSystemName="家庭关系代码表"><displayName value="其他"/></code>
        <telecom/>
        <relationshipHolder1 classCode="PSN" determinerCode="INSTANCE"><name/></relationshipHolder1>
       </personalRelationship>
      </patientPerson>
      <providerOrganization classCode="ORG" determinerCode="INSTANCE">
       <id><item root="2.16.156.10011.1.5" extension="12990101000000019T"/></id>
       <name><item><part value="示范县人民医院"/></item></name>
       <contactParty classCode="CON"/>
      </providerOrganization>
      <coveredPartyOf typeCode="COV">
       <coverageRecord classCode="COV" moodCode="EVN">
        <beneficiary typeCode="BEN">
         <beneficiary classCode="MBR">
          <code code="99" codeSystem="2.16.156.10011.2.3.1.248" codeSystemName="医疗保险类别代码"><displayName value="其他"/></code>
         </beneficiary>
        </beneficiary>
       </coverageRecord>
      </coveredPartyOf>
     </patient>
    </subject1>
    <author typeCode="AUT">
     <assignedEntity classCode="ASSIGNED">
      <id><item root="2.16.156.10011.1.4" extension="XIANGYI-01"/></id>
      <assignedPerson classCode="PSN" determinerCode="INSTANCE"><name><item><part value="乡医"/></item></name></assignedPerson>
     </assignedEntity>
    </author>
   </registrationRequest>
  </subject>
 </controlActProcess>
</PRPA_IN201311UV02>
